import type { JavaException } from '../../../base/jvm/exception';
import type { Profile } from '../../../base/profiles/profile';
import { parseSetting } from '../../../base/profiles/settingValues';
import { err, ok, type Result } from '../../../base/result';
import { configException, constructionFailed, kafkaException } from '../exceptions';
import { clientVersions } from '../versions';
import type { Assignor } from './assignor';
import { rangeAssignor } from './range';
import { roundRobinAssignor } from './roundRobin';
import { cooperativeStickyAssignor, stickyAssignor } from './sticky/sticky';

const packageName = 'org.apache.kafka.clients.consumer.';

/** The release's assignors by class name. */
export function assignorClasses({ toolVersion }: Profile): ReadonlyMap<string, Assignor> {
  const { stickyAlgorithm } = clientVersions[toolVersion];
  return new Map([
    [`${packageName}RangeAssignor`, rangeAssignor],
    [`${packageName}RoundRobinAssignor`, roundRobinAssignor],
    [`${packageName}StickyAssignor`, stickyAssignor(stickyAlgorithm)],
    [`${packageName}CooperativeStickyAssignor`, cooperativeStickyAssignor(stickyAlgorithm)],
  ]);
}

/**
 * The assignors in partition.assignment.strategy, or the release's defaults. The consumer's constructor fails if the
 * release does not have one of the classes (ConsumerPartitionAssignor.getAssignorInstances).
 * @param text the value of partition.assignment.strategy; undefined if it is not set
 */
export function readAssignors(text: string | undefined, profile: Profile): Result<readonly Assignor[], JavaException> {
  const classes = assignorClasses(profile);
  const { defaultAssignors, duplicateAssignors } = clientVersions[profile.toolVersion];
  if (text === undefined)
    return ok(defaultAssignors.flatMap((name) => [...classes.values()].filter((each) => each.name === name)));
  const classNames = parseSetting.list(text);
  // If an assignor is listed twice, a release keeps both ('used'), fails ('refused'), or keeps one ('left-out').
  const removesDuplicates = duplicateAssignors === 'left-out';
  if (removesDuplicates && classNames.includes('')) return err(emptyNameError);
  const assignors: Assignor[] = [];
  for (const className of removesDuplicates ? new Set(classNames) : classNames) {
    const assignor = classes.get(className);
    if (!assignor) return err(constructionFailed('consumer', missingAssignor(className)));
    if (duplicateAssignors === 'refused' && assignors.includes(assignor))
      return err(constructionFailed('consumer', repeatedAssignor(assignor, className)));
    assignors.push(assignor);
  }
  return ok(assignors);
}

const emptyNameError = configException("Configuration 'partition.assignment.strategy' values must not be empty.");

function missingAssignor(className: string): JavaException {
  const notFound = { exception: 'java.lang.ClassNotFoundException', message: className };
  return kafkaException(`${className} ClassNotFoundException exception occurred`, notFound);
}

function repeatedAssignor({ name }: Assignor, className: string): JavaException {
  return kafkaException(`The assignor name: '${name}' is used in more than one assignor: ${className}, ${className}`);
}
