// The causes, forecasts and fixes. Their trials are slow, so other searches run them on the data of these sentences.

import { type Judges, judgedBy } from '../judge';
import { otherSentence, textLike } from '../values';

const hasCause = judgedBy('a cause has the true state of its node');
const endsSymptom = judgedBy('a repair ends its symptom');
const endsOnTime = judgedBy('a symptom ends or lasts as predicted');
const bringsLeader = judgedBy('the next leader comes');
const bringsNoLeader = judgedBy('no leader comes');
const hasPrice = judgedBy('a new leader costs the named records');
const returnsLeaders = judgedBy('preferred leaders return as predicted');
const hasOutcome = judgedBy('property/mixed');

export const forecastJudges: Judges = {
  'Cause, proved on a copy: {0}.': hasCause,
  'Cause, as the state shows: {0}.': hasCause,
  'Possible cause, not proved: {0}.': hasCause,
  'No cause now, but it would bring the failure back: {0}.': hasCause,
  'It ends by itself at {0}.': endsOnTime,
  'You can wait: it ends by itself at {0}. A fix ends it sooner.': endsOnTime,
  'Without a command, broker {0} leads from {1} on.': bringsLeader,
  'Broker {0} automatically becomes the leader at {1}, {2}.': bringsLeader,
  'It automatically becomes the leader at {0}, {1}.': bringsLeader,
  'Broker {0} answers again at {1}.': bringsLeader,
  'No other broker takes over automatically.': bringsNoLeader,
  'The partition stays offline until you act.': bringsNoLeader,
  'If nothing changes, it will not become the leader.': bringsNoLeader,
  'It is in sync. This command makes it the leader now:': judgedBy('the preferred election works'),
  'Without a command, it leads from {0} on.': returnsLeaders,
  'On a copy, waiting has not made it the leader of {0}.': returnsLeaders,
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
  'A safe fix, tested on a copy: {0}': judgedBy('a safe repair loses no record'),
  'A fix that can lose records, tested on a copy: {0}': endsSymptom,
  'A fix that loses no record, tested on a copy: {0}': judgedBy('a fix can lose records only if it does'),
  'Broker {0} becomes the leader. No record is lost.': hasPrice,
  'Broker {0} becomes the leader. Acknowledged records were lost earlier, but no more are lost.': hasPrice,
  'Broker {0} becomes the leader. {1}': judgedBy('a fix elects its leader', textLike('\\d+'), otherSentence),
  'You lose {0} ({1} acknowledged): {2}.': hasPrice,
  'These groups lose commits or their state: {0}.': judgedBy('a fix of an internal partition names its price'),
  'A start of node {0} has failed. {1}': judgedBy('a failed start has a cause'),
  'Afterwards: {0}.': hasOutcome,
  'Afterwards: {0} partitions recovered, and none with a problem.': hasOutcome,
  'Faults that remain: {0}.': hasOutcome,
};
