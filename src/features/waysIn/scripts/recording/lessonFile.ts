import { withWriteErrors } from '../../../../host/files/fileErrors';
import { replaceText } from '../../../../host/files/wholeText';
import { fileSystem } from '../../../../host/host';
import { absolutePath } from '../../../../host/process/commandState';
import { withoutPasswords } from '../scriptPasswords';

/** A comment, an empty line or a command of a recorded lesson. */
export interface LessonLine {
  readonly text: string;
  /** The cluster's position before and after a command that has called one of our tools. `undo` returns to one. */
  readonly positions?: { readonly before: string; readonly after: string };
  readonly isInit?: boolean;
}

export const usualInit = 'kafka-lab init --clock manual --quiet';

/** The script of a recording. Each change is written at once, without passwords. */
export class LessonFile {
  private lines: LessonLine[] = [];
  /** What `undo` has taken back, in the order in which it was typed. */
  private undone: LessonLine[] = [];
  private readonly path: string;

  private constructor(readonly name: string) {
    this.path = absolutePath(name);
  }

  /** It never replaces a file, which may be an earlier recording. @throws ClusterFileError */
  static create(id: string): LessonFile {
    let name = `${id}.sh`;
    const exists = () => withWriteErrors(name, () => fileSystem().entryIfExists(absolutePath(name)));
    for (let number = 2; exists(); number++) name = `${id}-${number}.sh`;
    const file = new LessonFile(name);
    file.save();
    return file;
  }

  get isEmpty(): boolean {
    return this.lines.every(({ text }) => text === '');
  }

  get hasUsedCluster(): boolean {
    return this.lines.some(({ positions }) => positions !== undefined);
  }

  add(line: LessonLine): void {
    this.lines.push(line);
    this.save();
  }

  /** @param running the command that has not ended yet */
  save(running?: string): void {
    const init = this.lines.some(({ isInit }) => isInit) ? [] : [usualInit];
    const texts = [
      '#!/usr/bin/env bash',
      ...init,
      ...this.lines.map(({ text }) => text),
      ...(running ? [running] : []),
    ];
    withWriteErrors(this.name, () => replaceText(this.path, withoutPasswords(`${texts.join('\n')}\n`)));
  }

  remove(): void {
    fileSystem().removeIfExists(this.path);
  }

  /**
   * Removes the commands since the cluster left this position, also those that have only looked. Comments stay, and so
   * do variables and files, which `undo` does not touch.
   * @returns false if only a part of a command was taken back, such as one round of a loop
   */
  undoTo(position: string): boolean {
    const first = this.lines.findLastIndex(
      ({ positions }) => positions?.before === position && positions.after !== position,
    );
    if (first < 0) return false;
    const later = this.lines.splice(first);
    this.lines.push(...later.filter(({ positions }) => !positions));
    this.undone.unshift(...later.filter(({ positions }) => positions));
    this.save();
    return true;
  }

  /** The opposite of `undoTo`. */
  redoTo(position: string): boolean {
    const first = this.undone.findIndex(({ positions }) => positions!.after === position);
    if (first < 0) return false;
    const next = this.undone.findIndex(({ positions }, at) => at > first && positions!.after !== position);
    this.lines.push(...this.undone.splice(0, next < 0 ? this.undone.length : next));
    this.save();
    return true;
  }

  /** After another change, nothing can be redone. */
  forgetUndone(): void {
    this.undone = [];
  }
}
