import type { CliContext } from '../../common/command/context';
import { type Scope, usersTopics } from '../../views/description/description';
import { forecastOf } from '../../views/description/dryRun';
import type { Forecast } from '../../views/description/forecast';
import { type StartLoss, startLossesIn } from './partition/startRisks';

/** What a page expects of its partitions, without a command or after the start of a broker. */
export interface Outlook extends Forecast {
  readonly startLosses?: readonly StartLoss[];
}

/** It closes the sessions of this process. */
export async function outlookOf(context: CliContext, scope: Scope = usersTopics): Promise<Outlook> {
  const forecast = await forecastOf(context, { scope, isForExplain: true });
  return { ...forecast, startLosses: await startLossesIn(context, scope) };
}
