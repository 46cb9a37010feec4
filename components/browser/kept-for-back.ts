/** Saves `now()` when the reader leaves the page, and returns it if Back has led here. The browser's cache may not. */
export function keptForBack(name: string, now: () => string): string | undefined {
  const key = `kfs.back:${location.pathname}:${name}`;
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  try {
    const kept = sessionStorage.getItem(key) ?? undefined;
    addEventListener('pagehide', () => sessionStorage.setItem(key, now()));
    return navigation?.type === 'back_forward' ? kept : undefined;
  } catch {
    return undefined;
  }
}
