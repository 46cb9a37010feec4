/** A restarted runner has a new token. The page says so until the reader has opened the new URL, here or in another tab. */
import { h } from './dom.ts';
import { store } from './store.ts';
import { storedToken } from './token.ts';

export function watchRestart(token: string): void {
  let bar: HTMLElement | undefined;
  const render = () => {
    bar?.remove();
    if (store.link !== 'token-wrong') return;
    const isRenewed = (storedToken() ?? token) !== token;
    const words = isRenewed
      ? h('p', {}, 'The runner has restarted, and another tab has its new URL. Reload this page to connect.')
      : h(
          'p',
          {},
          'The runner has restarted, and your progress is safe. Open the URL that it printed last, or type ',
          h('code', {}, 'npm start'),
          ' to see that URL again.',
        );
    const reload = h(
      'button',
      { type: 'button', class: 'kfs-button primary', onclick: () => location.reload() },
      'Reload',
    );
    const region = {
      class: 'kfs-site-notice restarted',
      role: 'region',
      'aria-label': 'The runner has restarted',
    };
    bar = h('div', region, words, isRenewed && reload);
    document.body.append(bar);
  };
  store.on('link', render);
  addEventListener('storage', render);
}
