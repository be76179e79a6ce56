import { hasSitting } from '../../../storage/locations/drillFolder';
import type { Activity } from './activity';

/** An exam has no cluster. It adds its verbs to the activity of its task. */
export function withExam(home: string, task: Activity): Activity {
  return { ...task, verbs: () => ({ ...task.verbs(), ...(hasSitting(home) && { answer: 'exam answer' }) }) };
}
