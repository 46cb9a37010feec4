/** The pages about a cluster, which only a book with `cluster: true` has. */
import type { AstroIntegration } from 'astro';

export function clusterPages(): AstroIntegration {
  return {
    name: 'cluster-pages',
    hooks: {
      'astro:config:setup': ({ injectRoute }) => {
        for (const name of ['certificates', 'cluster', 'machine', 'plan'])
          injectRoute({ pattern: `/${name}`, entrypoint: `./pages/_cluster/${name}.astro`, prerender: true });
      },
    },
  };
}
