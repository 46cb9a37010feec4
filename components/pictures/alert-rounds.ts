import type { Tracks } from './tracks.ts';

/** When a test causes a message, and when it doesn't. */
export const alertRounds: Tracks = {
  title: 'One test in five rounds, a minute apart',
  tracks: [
    {
      name: 'A failure',
      stations: [
        { part: 'fails', text: 'The failure is recorded in `bad`.' },
        { part: 'fails', text: 'You get the alert `BAD`, which is recorded in `told`.' },
        { part: 'fails', text: 'The alert isn’t repeated.' },
        { part: 'passes', text: 'One pass doesn’t clear the alert.' },
        { part: 'passes', text: 'You get `well again`.' },
      ],
    },
    {
      name: 'A restart',
      stations: [
        { part: 'fails', text: 'The failure is recorded in `bad`.' },
        { part: 'passes', text: 'The record is cleared, and no alert is sent.' },
      ],
    },
  ],
};
