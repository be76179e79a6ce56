import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Phrase } from '../../../base/text/phrase';
import type { PageAction } from '../actions';
import { useTranslate } from './translation';

/** Runs the action of a button. Undefined if the picture may not change the cluster: then it has no such buttons. */
export type ActionHandler = ((action: PageAction) => void) | undefined;

/** A button that changes a node's process. */
export interface NodeButton {
  readonly label: Phrase;
  readonly action: PageAction;
  readonly hint: Phrase;
}

interface NodeButtonsProps {
  /** Such as "broker 1". A screen reader reads it with each button. */
  readonly node: Phrase;
  readonly buttons: readonly NodeButton[];
  readonly onAction: NonNullable<ActionHandler>;
}

/** The buttons of one node. If the focused button disappears, as "kill" does, the first new one gets the focus. */
export function NodeButtons({ node, buttons, onAction }: NodeButtonsProps) {
  const translate = useTranslate();
  const group = useRef<HTMLSpanElement>(null);
  const hadFocus = group.current?.contains(document.activeElement);
  useLayoutEffect(() => {
    if (hadFocus && document.activeElement === document.body) group.current?.querySelector('button')?.focus();
  });
  return (
    <span class="buttons" ref={group}>
      {buttons.map(({ label, action, hint }) => (
        <button
          key={action.name}
          type="button"
          onClick={() => onAction(action)}
          aria-label={`${translate(node)} ${translate(label)}`}
          data-hint={translate(hint)}
        >
          {translate(label)}
        </button>
      ))}
    </span>
  );
}
