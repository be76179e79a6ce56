import { proxy } from 'comlink';
import type { RefObject } from 'preact';
import { useEffect, useReducer, useRef, useState } from 'preact/hooks';
import { translatorFor } from '../../base/text/language';
import type { ActionAnswer, PageAction } from '../../features/web/actions';
import { ClusterPicture } from '../../features/web/page/clusterPicture';
import { nothingReceived, withUpdate } from '../../features/web/page/story';
import { currentLesson } from '../lesson/currentLesson';
import type { Lesson } from '../lesson/lesson';
import { engine, onEngineStart } from '../page/engineClient';
import { useObservable } from '../page/observable';
import { language } from '../page/preferences';
import { renewPrompts } from '../terminal/page/openTerminals';

interface PictureProps {
  readonly isBesideLab: boolean;
  /** Called after a button of the picture has run its command. */
  readonly onAction: () => void;
}

/** The live picture of the cluster that commands use. It fills its parent, which must have a height. */
export function Picture({ isBesideLab, onAction }: PictureProps) {
  const code = useObservable(language);
  const lesson = useObservable(currentLesson);
  const [received, receive] = useReducer(withUpdate, nothingReceived);
  const pane = useRef<HTMLDivElement>(null);
  const isVisible = useIsVisible(pane);
  useEffect(() => onEngineStart(({ picture }) => void picture.follow(code, proxy(receive))), [code]);
  useEffect(() => onEngineStart(({ picture }) => void picture.setVisible(isVisible)), [isVisible]);
  return (
    <div ref={pane} style={{ height: '100%' }}>
      <ClusterPicture
        received={received}
        translate={translatorFor(code)}
        runAction={(action) => runAction(action).finally(onAction)}
        isBesideLab={isBesideLab}
        opensMetadata={lesson?.ok === true && isAboutMetadata(lesson.value)}
        isLive
        isWholePage={false}
      />
    </div>
  );
}

const metadataTools = /zookeeper-shell|kafka-metadata-(?:shell|quorum)|kafka-lab metadata|--cluster-metadata-decoder/;

/** Whether the current step of a lab has a command that reads ZooKeeper or the metadata log. */
function isAboutMetadata(lesson: Lesson): boolean {
  if (lesson.kind !== 'lab') return false;
  return lesson.step.parts.some(
    (part) => part.kind === 'console' && part.entries.some(({ command }) => metadataTools.test(command)),
  );
}

/** Returns undefined if the engine restarts before it answers. */
function runAction(action: PageAction): Promise<ActionAnswer | undefined> {
  const asked = engine();
  let stopListening = (): void => undefined;
  const restarted = new Promise<undefined>((resolve) => {
    stopListening = onEngineStart((running) => running !== asked && resolve(undefined));
  });
  return Promise.race([asked.picture.act(action), restarted])
    .finally(stopListening)
    .finally(renewPrompts);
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
