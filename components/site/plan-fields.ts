/** The fields of the plan as a list, from the schema that also checks them. */
import type { JsonSchema } from '../../cluster/plan/schema.ts';

export interface PlanField {
  /** `machines[].mac`. */
  path: string;
  /** With `code` in backticks. */
  text: string;
}

export function fieldsOf({ properties = {}, required = [] }: JsonSchema, above = ''): PlanField[] {
  return Object.entries(properties).flatMap(([name, field]) => {
    const path = above + name;
    const inner = field.items?.properties ? fieldsOf(field.items, `${path}[].`) : fieldsOf(field, `${path}.`);
    const choices = (field.enum ?? field.items?.enum)?.map(choice => `\`${choice}\``).join(', ');
    const facts = [
      field.description,
      field.type === 'array' && 'A list.',
      choices && `Values: ${choices}.`,
      ['string', 'number', 'boolean'].includes(typeof field.default) && `Default: \`${field.default}\`.`,
      required.includes(name) && 'Required.',
    ];
    return [{ path, text: facts.filter(Boolean).join(' ') }, ...inner];
  });
}
