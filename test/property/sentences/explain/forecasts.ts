// The forecasts and fixes. Their trials are slow, so other searches run them on the data of these sentences.

import { type Judges, judgedBy, partOfValue } from '../judge';
import { otherSentence, restOfLine, textLike, time } from '../values';

const endsSymptom = judgedBy('a repair ends its symptom');
/** The texts of these fixes are exempt. Any other result goes to its own judge. */
const result = textLike('(?:(?:Add replicas|Replace|Remove|Change|Lower|Write with|Give|Put) .+)?');
const endsOnTime = judgedBy('a symptom ends or lasts as predicted');
const hasPrice = judgedBy('a new leader costs the named records');
const returnsLeaders = judgedBy('preferred leaders return as predicted');

export const forecastJudges: Judges = {
  'In a dry run, a replica was still catching up at {0}. The dry run ended there.': judgedBy(
    'a symptom ends or lasts as predicted',
    time,
  ),
  'It does not end by itself.': endsOnTime,
  'Fix without a loss: {0}': judgedBy('a safe repair loses no record', result),
  'Fix without a further loss: {0}': judgedBy('a new leader costs the named records', result),
  'Fix that can lose records: {0}': judgedBy('a repair ends its symptom', result),
  'Fix: {0}': judgedBy('a repair ends its symptom', result),
  'broker {0} leads': judgedBy('a fix elects its leader', textLike('\\d+')),
  'writes work again': endsSymptom,
  'the replicas are in sync again': endsSymptom,
  'the reassignment ends': endsSymptom,
  'the problem ends': endsSymptom,
  'In a dry run, waiting has not made it the leader of {0}.': returnsLeaders,
  'The controller moves leaders back at its periodic check ({0}).': judgedBy(
    'preferred leaders return as predicted',
    textLike('[^)]+'),
  ),
  '{0} It skips a broker whose imbalance is not above {1}.': judgedBy(
    'preferred leaders return as predicted',
    otherSentence,
  ),
  'The controller does not move leaders back, because of {0}.': returnsLeaders,
  'The controller moves no leader back while a reassignment runs, here that of {0}.': returnsLeaders,
  'You lose {0} ({1} acknowledged): {2}.': hasPrice,
  'These groups lose commits or their state: {0}.': judgedBy('a fix of an internal partition names its price'),
  'A start of node {0} has failed. {1}': judgedBy('a failed start has a cause'),
  'Then: {0}': judgedBy('status begins as a fix has said', restOfLine),
};

/** The fixed plays do not reach this one. The scenarios of `explain` have it. */
export const rareJudges: Judges = {
  'only an unclean election is possible': partOfValue,
};
