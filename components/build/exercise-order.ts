/** An exercise's source begins with the step that breaks the cluster. That gives the answer away, so it's shown after the hints. */
import { defineMdastPlugin } from 'satteri';

export const exerciseOrder = defineMdastPlugin({
  name: 'exercise-order',
  mdxJsxFlowElement(node, context) {
    if (node.name !== 'kfs-exercise') return;
    const children = [...node.children];
    const first = children.findIndex(child => child.type === 'mdxJsxFlowElement' && child.name === 'details');
    children.splice(-1, 0, ...children.splice(first, 1));
    context.setProperty(node, 'children', children);
  },
});
