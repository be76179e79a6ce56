import { shellText } from '../../base/text/shell';
import { translate } from '../page/preferences';
import { unbrokenWords } from '../page/unbrokenWords';
import { runInTerminal } from '../terminal/page/openTerminals';
import { Command, Folded, HandInForm, RunButton, withFields } from './commands';
import { ContinueCourse } from './course';
import type { DrillLesson, FinishedDrill } from './lesson';
import { Prose } from './text';

/** The alert of a running drill, and what the learner can do. */
export function DrillView({ drill }: { readonly drill: DrillLesson }) {
  const { kafkaVersion, profile, bootstrapServers, levelNote, diagnoses, isInExam } = drill;
  const end = isInExam ? 'kafka-lab exam next' : 'kafka-lab drill finish';
  return (
    <>
      <div class="site-guide-text site-stack">
        <h3 tabIndex={-1}>{translate(drill.title)}</h3>
        <div class="site-card site-alarm" lang={drill.language}>
          <Prose text={drill.alert} />
        </div>
        <p>{translate(drill.goal)}</p>
        {levelNote && <p>{translate(levelNote)}</p>}
        <p class="site-faint">
          {unbrokenWords(
            translate(['Kafka {0} ({1}): --bootstrap-server {2}', kafkaVersion, profile, bootstrapServers]),
          )}
        </p>
        <p>
          {translate([
            "A drill is running. The picture would show the cause, so it is closed. Find the cause with Kafka's tools.",
          ])}
        </p>
        <Command command={drill.story.command} />
        <Folded title={['All commands and rules']}>
          {drill.commands.map(([command, purpose]) => (
            <div key={command}>
              <Command command={command} typed={withoutPlaceholders(command)} />
              <p class="site-faint">{translate(purpose)}</p>
            </div>
          ))}
          {[drill.hint, ...drill.rules].map((rule) => (
            <p key={rule[0]}>{translate(rule)}</p>
          ))}
        </Folded>
        <DiagnosisForm drill={drill} />
        {drill.hints.map((text, index) => (
          <div key={index} class="site-card site-attention" lang={drill.language} data-news>
            <Prose text={text} />
          </div>
        ))}
        <Folded title={['More']}>
          <div class="site-actions">
            {isInExam ? (
              <RunButton command={`${end} --skip`} label={['Skip the task']} />
            ) : (
              <>
                <RunButton command={`${end} --give-up`} label={['Give up, and see the cause']} />
                <RunButton command="kafka-lab drill quit" label={['Leave the drill']} />
              </>
            )}
          </div>
        </Folded>
      </div>
      <div class="site-guide-foot site-actions">
        {diagnoses.length > 0 && (
          <RunButton command={end} label={[isInExam ? 'Next task' : 'Finish the drill']} look="primary" />
        )}
        {!isInExam && <RunButton command="kafka-lab drill hint" label={['Hint']} look="quiet" />}
        <span class="site-faint">{translate(['Time since the alert: {0}', drill.elapsed])}</span>
      </div>
    </>
  );
}

/** The beginning of a line of the briefing, up to its first placeholder or alternative. */
function withoutPlaceholders(command: string): string {
  return command.replace(/,.*/, ' ').replace(/(?:[A-Z[.]|\w+\|).*/, '');
}

function DiagnosisForm({ drill: { causes, faultCount, diagnoses } }: { readonly drill: DrillLesson }) {
  const faults = Array.from({ length: faultCount }, (_, index) => index);
  const diagnose = withFields((field) => {
    const named = faults.filter((index) => field(`cause-${index}`) !== '');
    const words = named.map((index) => `${field(`cause-${index}`)}:${field(`where-${index}`)}`);
    runInTerminal(shellText(['kafka-lab', 'drill', 'diagnose', ...words]));
  });
  return (
    <form class="site-card site-stack" onSubmit={diagnose}>
      <h4>{translate(['Your diagnosis'])}</h4>
      {faults.map((index) => (
        <div key={index} class="site-stack">
          <label class="site-field">
            {translate(['Cause'])}
            <select name={`cause-${index}`} required={index === 0}>
              <option value="" />
              {causes.map(({ cause, title }) => (
                <option key={cause} value={cause}>
                  {cause}: {title}
                </option>
              ))}
            </select>
          </label>
          <label class="site-field">
            {translate(['The node, topic or group that has it'])}
            <input type="text" name={`where-${index}`} required={index === 0} autocomplete="off" autocapitalize="off" />
          </label>
        </div>
      ))}
      <div class="site-actions">
        <button type="submit">{translate(['Name the cause'])}</button>
        {diagnoses.length > 0 && <span data-news>{translate(['Your answer: {0}', diagnoses.join(' ')])}</span>}
      </div>
    </form>
  );
}

/** The score and the debriefing. */
export function FinishedDrillView({ drill: { result, debriefing } }: { readonly drill: FinishedDrill }) {
  return (
    <>
      <div class="site-guide-text site-stack">
        <h3 tabIndex={-1}>{translate(['The drill has ended'])}</h3>
        {result && (
          <p class={`site-card ${result.passed ? 'site-success' : 'site-attention'}`}>
            {translate([result.passed ? 'You passed with {0} points.' : 'You did not pass. Points: {0}', result.total])}
          </p>
        )}
        <Folded title={['Hand in']}>
          <HandInForm />
        </Folded>
        {debriefing && (
          <div class="site-debriefing" lang={debriefing.language}>
            <Prose text={debriefing.text} />
          </div>
        )}
        <Command command="kafka-lab events" />
      </div>
      <div class="site-guide-foot site-actions">
        <ContinueCourse />
        <RunButton command="kafka-lab drill quit" label={['Leave the drill']} />
      </div>
    </>
  );
}
