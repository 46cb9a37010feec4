import type { Tracks } from './tracks.ts';

/** When a test causes a message, and when it doesn't. */
export const alertRounds: Tracks = {
  title: 'One test in five rounds, a minute apart',
  tracks: [
    {
      name: 'A fault',
      stations: [
        { part: 'fails', text: 'It’s noted in `bad`.' },
        { part: 'fails', text: 'You get `BAD`, and it’s noted in `told`.' },
        { part: 'fails', text: 'You know already.' },
        { part: 'passes', text: 'Once isn’t enough.' },
        { part: 'passes', text: 'You get `well again`.' },
      ],
    },
    {
      name: 'A restart',
      stations: [
        { part: 'fails', text: 'It’s noted in `bad`.' },
        { part: 'passes', text: 'It’s forgotten, without a message.' },
      ],
    },
  ],
};
