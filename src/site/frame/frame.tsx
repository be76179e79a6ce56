import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { countedPartition } from '../accident/shownAccident';
import { RequestedEditor } from '../files/editorDialog';
import { FilesButton } from '../files/filesDialog';
import { currentLesson } from '../lesson/currentLesson';
import { Guide } from '../lesson/guide';
import { LinkDialog } from '../link/linkDialog';
import { LinkBar } from '../link/openedLinks';
import { ShareButton } from '../link/shareButton';
import { ConfirmationDialog } from '../page/confirmation';
import { Notices } from '../page/notices';
import { useObservable } from '../page/observable';
import { language, translate } from '../page/preferences';
import { CopyButton } from '../paste/copyDialog';
import { Picture } from '../picture/picture';
import { UnsavedBar } from '../storage/unsavedBar';
import { focusTerminal } from '../terminal/page/openTerminals';
import { TerminalPane } from '../terminal/page/terminalPane';
import { GuideDivider, guideShare, TerminalDivider, upperShare } from './divider';
import './frame.css';
import { Header } from './header';
import { useHeightAboveKeyboard } from './keyboard';
import { largePane, type PaneName } from './largePane';

const paneTitles = { guide: 'Guide', picture: 'Picture', terminal: 'Terminal' } as const;

export function Frame() {
  useObservable(language);
  const upperPercent = useObservable(upperShare.percent);
  const guidePercent = useObservable(guideShare.percent);
  const lesson = useObservable(currentLesson);
  const kind = lesson?.ok ? lesson.value.kind : undefined;
  const own = lesson?.ok && lesson.value.kind === 'own' ? lesson.value : undefined;
  // A tap in the picture leaves the story, and must not close the picture.
  const isStory = Boolean(own?.story ?? own?.detourLength);
  const large = useObservable(largePane);
  const height = useHeightAboveKeyboard();
  const hasKeyboard = height !== undefined;
  const [view, setView] = useState<PaneName>('guide');
  const isCounting = useObservable(countedPartition) !== undefined;
  // A narrow window then shows the numbers above the picture.
  useEffect(() => void (isCounting && setView('guide')), [isCounting]);
  const isPractising = kind === 'practice';
  // The guide has the goal of an exercise, and after a round its result or the lesson that has begun.
  useEffect(() => setView('guide'), [isPractising]);
  const isLabWithoutPicture = lesson?.ok === true && lesson.value.kind === 'lab' && lesson.value.isPictureClosed;
  const isLabWithPicture = kind === 'lab' && !isLabWithoutPicture;
  const focusGuide = () => {
    setView('guide');
    // A narrow window must show the guide first.
    setTimeout(() => document.querySelector<HTMLElement>('.site-guide h3')?.focus());
  };
  const views = (
    <div class="site-views">
      {(Object.keys(paneTitles) as PaneName[]).map((name) => (
        <button key={name} type="button" aria-pressed={name === view} onClick={() => setView(name)}>
          {translate([paneTitles[name]])}
        </button>
      ))}
    </div>
  );
  const rareTools = (
    <>
      <ShareButton />
      <LinkDialog />
      <CopyButton />
    </>
  );
  return (
    <div class="site-frame" data-keyboard={hasKeyboard} style={{ height: hasKeyboard ? `${height}px` : undefined }}>
      <header>
        <button type="button" class="site-skip" onClick={focusTerminal}>
          {translate(['Go to the terminal'])}
        </button>
        <Header views={views} rareTools={rareTools}>
          <FilesButton />
        </Header>
        <LinkBar />
        <UnsavedBar />
        <Notices />
      </header>
      <main
        class="site-panes"
        data-view={view}
        data-large={kind === 'lab' ? large : undefined}
        data-no-picture={kind === 'drill' || isPractising || isLabWithoutPicture}
        data-needs-picture={!hasKeyboard && (isCounting || isStory || isLabWithPicture || kind === 'finishedDrill')}
        style={{
          '--upper-share': `${upperPercent}fr`,
          '--lower-share': `${100 - upperPercent}fr`,
          '--guide-width': `${guidePercent}vw`,
        }}
      >
        <Pane name="guide">
          <Guide />
        </Pane>
        <GuideDivider />
        <Pane name="picture">
          <Picture />
        </Pane>
        <TerminalDivider />
        <Pane name="terminal">
          <TerminalPane />
        </Pane>
        <button type="button" class="site-skip" onClick={focusGuide}>
          {translate(['Go to the guide'])}
        </button>
      </main>
      <RequestedEditor />
      <ConfirmationDialog />
    </div>
  );
}

function Pane({ name, children }: { readonly name: PaneName; readonly children: ComponentChildren }) {
  const enlarge = ({ target }: Event) => {
    // A button's command chooses the pane itself.
    if (!(target as Element).closest('button')) largePane.set(name);
  };
  return (
    <section onClickCapture={enlarge} class={`site-pane site-${name}-pane`} aria-labelledby={`${name}-title`}>
      <h2 id={`${name}-title`} class="site-unseen">
        {translate([paneTitles[name]])}
      </h2>
      {children}
    </section>
  );
}
