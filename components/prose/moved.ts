/** An address with an anchor that this page had once, and another page has now, leads there. */
async function follow(): Promise<void> {
  const anchor = location.hash.slice(1);
  if (anchor === '' || document.getElementById(anchor)) return;
  const base = import.meta.env.BASE_URL.replace(/\/*$/, '/');
  const answer = await fetch(`${base}moved.json`);
  if (!answer.ok) return;
  const moved = (await answer.json()) as Record<string, Record<string, string>>;
  const page = location.pathname.slice(base.length).replace(/\/$/, '');
  const target = moved[page]?.[anchor] ?? moved['*']?.[anchor.replace(/^step-/, '')];
  if (typeof target === 'string') location.replace(base + target);
}

addEventListener('hashchange', () => void follow());
void follow();
