import { phraseKey } from '../../../../base/text/phrase';
import { forgetRepairs } from '../../../../storage/files/stepRuns';
import type { Stuck } from '../attempt/labAdvisor';
import type { LabAttempt } from '../attempt/labAttempt';
import { writesFile } from '../running/solutions';
import { damageBy, type JudgedLine } from '../verdict/reasons';
import type { Remark } from '../verdict/remarks';
import { noteAsRun } from '../verdict/stepCommands';
import { mistypedEdits } from './editNotes';
import { failedStartNote, readsLog } from './starts';

type OperatorVerdict = Remark | { readonly kind: 'harmful'; readonly stuck: Stuck } | { readonly kind: 'nothing' };

/** Judges what a typed line has done to an operator's files and starts. The cluster's history shows neither. */
export class OperatorJudge {
  /** The remarks that apply, and that the learner has seen. */
  private known: readonly string[] = [];

  /** Undefined if the line gets the verdict of any other lab. */
  async judge(attempt: LabAttempt, line: JudgedLine): Promise<OperatorVerdict | undefined> {
    const { lab, folder, step, advisor } = attempt;
    // An outage matters more than a file.
    if (!lab.frontMatter.operator || damageBy(line)) return undefined;
    if (line.runs.length === 0 && readsLog(line.text)) noteAsRun(attempt, 'cat server.log');
    const isLabCommand = line.text.startsWith('kafka-lab lab');
    const stuck = await advisor.findDamagedFiles(folder, step);
    const remarks = stuck?.files?.map(({ what }) => what) ?? mistypedEdits(attempt);
    const news = remarks.find((each) => !this.known.includes(phraseKey(each)));
    const isRepaired = remarks.length < this.known.length;
    this.known = remarks.map(phraseKey);
    // A learner who looks at the files or repairs them gets no repeated remark.
    const goesOn = !isLabCommand && line.runs.length > 0;
    if (stuck) return goesOn || (news && !isLabCommand) ? { kind: 'harmful', stuck } : { kind: 'nothing' };
    if (isRepaired) forgetRepairs(folder.path);
    const asked = line.commands.all.filter(({ isAsked }) => isAsked);
    if (news && !isLabCommand) return { kind: 'wrong', what: news, next: asked.filter(({ text }) => writesFile(text)) };
    const failure = attempt.read(failedStartNote);
    if (!failure) return undefined;
    const start = asked.find(({ shape }) => shape.tool === 'kafka-server-start');
    // In a task, the learner must find a failed start in the log.
    if (!start) return undefined;
    return goesOn || isRepaired ? { kind: 'wrong', what: failure, next: [start] } : { kind: 'nothing' };
  }
}
