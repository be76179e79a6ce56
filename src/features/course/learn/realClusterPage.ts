import { fileSystem } from '../../../host/host';
import { join } from '../../../host/paths';
import { translationOf } from '../labs/format/translation';

/** The Markdown of the page for real clusters, from the package's own docs. */
export function realClusterPage(packageFolder: string, language: string): string {
  const original = join(packageFolder, 'docs', 'guide', 'real-cluster.md');
  const translation = translationOf(original, language);
  return fileSystem().readText(fileSystem().exists(translation) ? translation : original);
}

/** Neither a terminal nor the guide can follow a link within the docs. */
export function withoutLinks(markdown: string): string {
  return markdown.replaceAll(/\[([^\]]+)\]\((?:#|[\w./-]+\.md)[^)\s]*\)/g, '$1');
}
