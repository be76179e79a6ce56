import { currentHost, fileSystem } from '../../../../host/host';
import type { Invocation } from '../../../../host/interfaces/processes';
import { join } from '../../../../host/paths';

/** The Markdown of a page in docs/guide, in a language or else in English. */
export function guidePage(packageFolder: string, name: 'real-cluster' | 'faq', language: string): string {
  const pathOf = (ending: string): string => join(packageFolder, 'docs', 'guide', name + ending);
  const translation = pathOf(`.${language}.md`);
  return fileSystem().readText(fileSystem().exists(translation) ? translation : pathOf('.md'));
}

/** Neither a terminal nor the guide can follow a link within the docs. */
export function withoutLinks(markdown: string): string {
  return markdown.replaceAll(/\[([^\]]+)\]\((?:#|[\w./-]+\.md)[^)\s]*\)/g, '$1');
}

/** The page and a test have no folder that the user could open. */
export function manualPath(invocation: Invocation, packageFolder: string, page = 'README.md'): string {
  return currentHost().isInstalled && !invocation.isInner ? join(packageFolder, 'docs', page) : `docs/${page}`;
}
