/** Earlier versions of components, in `former/`. A plan can name them, to practice an upgrade and its way back. */
import { join } from 'node:path';
import { type Component, loadComponents } from './component.ts';
import { type Image, loadImages } from './image-list.ts';

export const loadFormer = (): Component[] =>
  loadComponents(join(import.meta.dirname, 'former')).map(component => ({ ...component, optional: true }));

/** As a command names it: `etcd@3.7.2`. */
export const formerName = ({ name, version }: Component): string => `${name}@${version}`;

/** Today's images, and those that have the version of a former component as their tag. */
export function imagesWithFormer(current: Component[]): Image[] {
  const former = loadFormer().flatMap(one =>
    loadImages(current.map(component => (component.name === one.name ? one : component))).filter(
      image => image.component === one.name,
    ),
  );
  return [...loadImages(current), ...former];
}
