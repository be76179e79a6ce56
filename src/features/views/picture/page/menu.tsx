import type { ComponentChildren } from 'preact';
import { useId, useRef } from 'preact/hooks';
import type { Phrase } from '../../../../base/text/phrase';
import type { PageAction } from '../actions';
import { useTranslate } from './translation';

/** Runs the action of a button. Undefined if the picture may not change the cluster: then it has no menus. */
export type ActionHandler = ((action: PageAction) => void) | undefined;

export interface MenuItem {
  readonly label: Phrase;
  readonly action: PageAction;
  readonly hint: Phrase;
}

interface MenuProps {
  /** Such as "broker 1". A screen reader reads it with each item. */
  readonly owner?: Phrase;
  readonly items: readonly MenuItem[];
  readonly onAction: ActionHandler;
  /** The content of the button that opens the menu. */
  readonly children: ComponentChildren;
}

const marginPx = 4;

/** A button with a list of commands. The list is a popover, so that no scrolling part of the picture cuts it off. */
export function Menu({ owner, items, onAction, children }: MenuProps) {
  const translate = useTranslate();
  const id = useId();
  const list = useRef<HTMLDivElement>(null);
  if (!onAction) return <span class="opener">{children}</span>;
  const place = () => {
    const { style, offsetWidth, offsetHeight, previousElementSibling: opener } = list.current!;
    const { left, bottom } = opener!.getBoundingClientRect();
    style.left = `${Math.max(0, Math.min(left, innerWidth - offsetWidth - marginPx))}px`;
    style.top = `${Math.max(0, Math.min(bottom, innerHeight - offsetHeight - marginPx))}px`;
  };
  return (
    <>
      <button type="button" class="opener" popovertarget={id} onClick={() => requestAnimationFrame(place)}>
        {children}
      </button>
      <div class="menu" id={id} popover="auto" ref={list}>
        {items.map(({ label, action, hint }, index) => (
          <button
            key={index}
            type="button"
            popovertarget={id}
            onClick={() => onAction(action)}
            aria-label={owner && `${translate(owner)} ${translate(label)}`}
          >
            <b>{translate(label)}</b> <small>{translate(hint)}</small>
          </button>
        ))}
      </div>
    </>
  );
}
