/** The search fetches this when it's first used. */
import { troubles } from 'virtual:book';

export const GET = (): Response => Response.json([...troubles.rows, ...troubles.alerts]);
