import type { Message } from '../../base/text/phrase';
import { shellLine } from '../../base/text/shell';
import type { FailureKind } from '../../features/advice/tolerance/terms';
import { Command } from '../lesson/commands';
import { CourseCard } from '../lesson/course';
import { CloseButton } from '../page/dialog';
import { useObservable } from '../page/observable';
import { translate } from '../page/preferences';
import { Problem } from '../page/problem';
import { useEngineAnswer } from '../page/useEngineAnswer';
import { activePlace } from '../terminal/page/openTerminals';
import type { AccidentFilm } from './accidentFilm';
import type { FailureCounts } from './accidentService';
import { accidentFrame, closeAccident, playAccident, shownAccident } from './shownAccident';

const kindNames: Readonly<Record<string, Message>> = {
  crash: ['Crashes'],
  power: ['Power failures'],
  disk: ['Lost disks'],
  rack: ['Racks without power'],
  'rack-cut': ['Racks cut off'],
  any: ['Any, also cuts'],
};

const columns = [
  { goal: 'stop', field: 'stopsWrites', title: 'Stop writes' },
  { goal: 'lose', field: 'losesRecord', title: 'Lose a record' },
] as const;

/** The guide's page about the failures that a partition survives. Each number plays its accident. */
export function FailureTable({ partition }: { readonly partition: string }) {
  const counts = useEngineAnswer(({ accidents }) => accidents.count(activePlace.value, partition), [partition]);
  const { answer } = useObservable(shownAccident) ?? {};
  return (
    <div class="site-guide-text site-stack site-failures">
      <div class="site-row">
        <h3 tabIndex={-1}>{translate(['Fewest failures for {0}', partition])}</h3>
        <CloseButton onClick={closeAccident} />
      </div>
      {!counts && <p role="status">{translate(['Searching for accidents'])}…</p>}
      {counts?.ok === false && <Problem text={counts.error} />}
      {counts?.ok && <Numbers partition={partition} {...counts.value} />}
      {answer?.ok && <AccidentStory {...answer.value} />}
      <p>{translate(['The numbers are for acks=all, and count only brokers. This command says what helps most:'])}</p>
      {/* A narrow window has room for the terminal only without this page. */}
      <div class="site-stack" onClickCapture={closeAccident}>
        <Command command={shellLine`kafka-lab tolerance ${partition}`} />
      </div>
      <CourseCard />
    </div>
  );
}

/** One line for each frame of the film. The line of the shown frame is marked. */
function AccidentStory({ settings, naming, film }: AccidentFilm) {
  const shownIndex = useObservable(accidentFrame);
  return (
    <>
      <ol class="site-accident-story">
        {film.frames.map(({ headline, weight }, index) => (
          <li key={index} aria-current={index === shownIndex ? 'step' : undefined} data-weight={weight}>
            {headline}
          </li>
        ))}
      </ol>
      <p class="site-faint">
        {translate(settings)}. {naming && translate(naming)}
      </p>
    </>
  );
}

function Numbers({ partition, kinds, unknowns }: FailureCounts & { readonly partition: string }) {
  const playing = useObservable(shownAccident)?.request;
  const cell = (kind: FailureKind, { goal, field, title }: (typeof columns)[number]) => {
    const { [field]: count, searchedUpTo } = kinds[kind]!;
    if (count === null) return translate(['more than {0}', searchedUpTo]);
    return (
      <button
        type="button"
        aria-pressed={playing?.goal === goal && (playing.kind ?? 'any') === kind}
        aria-label={`${translate([title])}, ${translate(kindNames[kind]!)}: ${count}. ${translate(['Play'])}`}
        onClick={() => playAccident({ partition, goal, kind })}
      >
        {count} ▶
      </button>
    );
  };
  return (
    <>
      <table>
        <tr>
          <td />
          {columns.map(({ title }) => (
            <th key={title}>{translate([title])}</th>
          ))}
        </tr>
        {(Object.keys(kinds) as FailureKind[]).map((kind) => (
          <tr key={kind}>
            <th scope="row">{translate(kindNames[kind]!)}</th>
            {columns.map((column) => (
              <td key={column.goal}>{cell(kind, column)}</td>
            ))}
          </tr>
        ))}
      </table>
      {unknowns.map((text) => (
        <p key={text} class="site-failure" lang="en">
          {text}
        </p>
      ))}
    </>
  );
}
