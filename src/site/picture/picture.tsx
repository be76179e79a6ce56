import { proxy } from 'comlink';
import type { RefObject } from 'preact';
import { useEffect, useReducer, useRef, useState } from 'preact/hooks';
import { translatorFor } from '../../base/text/language';
import { commandOf, isPlainTopic, type PageAction } from '../../features/views/picture/actions';
import { ClusterPicture, type PictureProgress } from '../../features/views/picture/page/clusterPicture';
import { nothingReceived, withUpdate } from '../../features/views/picture/page/story';
import { AccidentPicture } from '../accident/accidentPicture';
import { countedPartition, playAccident, shownAccident } from '../accident/shownAccident';
import { currentLesson } from '../lesson/currentLesson';
import type { LabLesson } from '../lesson/lesson';
import { commandsIn, lacksAnswer } from '../lesson/lesson';
import { onEngineStart } from '../page/engineClient';
import { useObservable } from '../page/observable';
import { language } from '../page/preferences';
import { activePlace, runAtOnce } from '../terminal/page/openTerminals';
import { isPictureLoading, pictureProgress } from './progress';

/** The cluster that commands use, or an accident. It fills its parent, which must have a height. */
export function Picture() {
  const accident = useObservable(shownAccident);
  return (
    <>
      {accident && <AccidentPicture key={JSON.stringify(accident.request)} answer={accident.answer} />}
      <LivePicture isHidden={accident !== undefined} />
    </>
  );
}

function LivePicture({ isHidden }: { readonly isHidden: boolean }) {
  const place = useObservable(activePlace);
  const code = useObservable(language);
  const answer = useObservable(currentLesson);
  const lesson = answer?.ok ? answer.value : undefined;
  const lab = lesson?.kind === 'lab' ? lesson : undefined;
  const [progress, setProgress] = useState<PictureProgress>();
  const [received, receive] = useReducer(withUpdate, nothingReceived);
  const pane = useRef<HTMLDivElement>(null);
  const isVisible = useIsVisible(pane);
  useEffect(() => onEngineStart(({ picture }) => void picture.setPlace(place)), [place]);
  useEffect(() => onEngineStart(({ picture }) => void picture.follow(code, proxy(receive))), [code]);
  useEffect(() => onEngineStart(({ picture }) => void picture.setVisible(isVisible)), [isVisible]);
  useEffect(() => pictureProgress.set(isVisible ? progress : undefined), [isVisible, progress]);
  const isLoading = isVisible && !received.story.isComplete;
  useEffect(() => isPictureLoading.set(isLoading), [isLoading]);
  const runAction = async (action: PageAction): Promise<undefined> => {
    const partition = `${action.topic}-${action.id}`;
    const command = commandOf(action, received.present);
    if (action.topic !== undefined && !isPlainTopic(action.topic)) return;
    if (action.name === 'accident') void playAccident({ partition, goal: 'lose' });
    else if (action.name === 'tolerance') countedPartition.set(partition);
    else if (command !== undefined) void runAtOnce(command);
  };
  return (
    <div ref={pane} hidden={isHidden} style={{ height: '100%' }}>
      {!isHidden && (
        <ClusterPicture
          received={received}
          translate={translatorFor(code)}
          runAction={runAction}
          isBesideLab={lab !== undefined}
          subject={lab?.subject}
          isQuestionOpen={lab !== undefined && lacksAnswer(lab.step)}
          hidesCountdown={lab !== undefined && !isAboutLeavingIsr(lab)}
          opensMetadata={lab !== undefined && isAboutMetadata(lab)}
          openAtMs={lesson?.kind === 'finishedDrill' ? lesson.incidentMs : undefined}
          onProgress={setProgress}
          isLive
          isWholePage={false}
        />
      )}
    </div>
  );
}

/** The first step of a lab about the ISR only prepares the question of how long the leader waits. */
function isAboutLeavingIsr({ subject, step }: LabLesson): boolean {
  return subject === 'isr' && step.number > 1;
}

const metadataTools = /zookeeper-shell|kafka-metadata-(?:shell|quorum)|kafka-lab metadata|--cluster-metadata-decoder/;

/** Whether the current step of a lab has a command that reads ZooKeeper or the metadata log. */
function isAboutMetadata({ step }: LabLesson): boolean {
  return commandsIn(step.parts).some((command) => metadataTools.test(command));
}

/** False while the element is not displayed, or the tab is in the background. */
function useIsVisible(element: RefObject<HTMLElement | null>): boolean {
  const [isVisible, setVisible] = useState(false);
  useEffect(() => {
    const watched = element.current!;
    const update = () => setVisible(!document.hidden && watched.offsetHeight > 0);
    const observer = new ResizeObserver(update);
    observer.observe(watched);
    document.addEventListener('visibilitychange', update);
    return () => {
      observer.disconnect();
      document.removeEventListener('visibilitychange', update);
    };
  }, []);
  return isVisible;
}
