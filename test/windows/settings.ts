/** What run.mjs tells the cases. All paths are paths of Windows. */
interface Settings {
  /** A regular expression that selects cases by their full name. */
  readonly pattern: string;
  readonly isWine: boolean;
  /** The checkout. */
  readonly projectFolder: string;
  /** The folder for all files of this run. */
  readonly workFolder: string;
  /** The packed package. */
  readonly packageFile: string;
  /** The options with which npm finds the package's dependencies. */
  readonly npmOptions: readonly string[];
  /** The folder into which npm installs the package and its shims, such as kafka-lab.cmd. */
  readonly shimFolder: string;
  /** The package is already there. */
  readonly isInstalled: boolean;
}

export const settings: Settings = JSON.parse(process.argv[2]!);
