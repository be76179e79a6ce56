import { toText } from '../../../base/bytes';
import { type JavaException, stackTraceText } from '../../../base/jvm/exception';
import type { AclBinding, AclEntry, AclResource } from '../../../base/protocol/security';
import { awaited, mapWaiting, type Waiting } from '../../../base/waiting';
import { aclFilter } from '../../clients/admin/acls';
import { failAsJvmDoes, failOnStdout, failUncaught } from '../failures';
import { nullPointerException } from '../javaExceptions';
import { runCommand } from '../runCommand';
import { readInput } from '../standardInput';
import { Thrown, type ThrownIn } from '../thrown';
import type { BasicContext, Tool, ToolCall, ToolInput, ToolOutput } from '../tool';
import { type AclsOptions, parseAclsOptions, type ResourceAcls } from './options';
import { type AclOrders, aclOrders } from './orders';
import { type AclService, openService } from './service';
import { type AclsVersion, versions } from './versions';

/** kafka-acls (kafka.admin.AclCommand, org.apache.kafka.tools.AclCommand since 4.0). */
export const acls: Tool<BasicContext & ToolInput> = (context) =>
  runCommand(context, parseAclsOptions(context.argv, context.profile), (options) => run(context, options), fail);

function fail(context: ToolCall & ToolOutput, thrown: JavaException, thrownIn: ThrownIn): number {
  // Only the old Scala tool has a local authorizer. It does not catch exceptions before the command starts, so the JVM
  // prints them (`failAsJvmDoes`). The Java tool prints them in its main method (`failUncaught`).
  const { hasLocalAuthorizer: isScala } = versions[context.profile.toolVersion];
  if (thrownIn === 'options') return isScala ? failAsJvmDoes(context, thrown) : failUncaught(context, thrown);
  return failOnStdout(context, `Error while executing ACL command: ${thrown.message}`, thrown);
}

interface Session {
  readonly context: BasicContext & ToolInput;
  readonly options: AclsOptions;
  readonly service: AclService;
  /** Sorts resources and entries in the order of the real tool's hash sets and maps. */
  readonly orders: AclOrders;
  readonly version: AclsVersion;
  /** The remaining lines of standard input. Each line answers one question of --remove. */
  answers?: string[];
}

function* run(context: BasicContext & ToolInput, options: AclsOptions): Waiting<number> {
  const version = versions[context.profile.toolVersion];
  const orders = aclOrders(version, options);
  const session: Session = { context, options, service: yield* openService(context, options), orders, version };
  const resources = orders.orderRequested(options.resources);
  if (options.action === 'add') for (const each of resources) yield* add(session, each);
  if (options.action === 'remove') for (const each of resources) yield* remove(session, each);
  if (options.action === 'list' || version.listsAfterChange) yield* list(session);
  return 0;
}

const resourceText = ({ resourceType, resourceName, patternType }: AclResource) =>
  `ResourcePattern(resourceType=${resourceType}, name=${resourceName}, patternType=${patternType})`;
const entryText = ({ principal, host, operation, permissionType }: AclEntry) =>
  `(principal=${principal}, host=${host}, operation=${operation}, permissionType=${permissionType})`;

/** Formats entries, one per line. The Scala tool (the releases with `hasLocalAuthorizer`) adds a final space. */
function entriesText({ orders, version }: Session, entries: readonly AclEntry[]): string {
  const lines = orders.orderLines(entries.map((entry) => `\t${entryText(entry)}`));
  return lines.join('\n') + (version.hasLocalAuthorizer ? ' ' : '');
}

function* add(session: Session, { entries, ...resource }: ResourceAcls): Waiting<void> {
  const { context, service, version } = session;
  const existing = new Set(
    version.skipsExistingAcls ? (yield* service.describe(aclFilter(resource))).map(entryText) : [],
  );
  const added = entries.filter((entry) => {
    if (!existing.has(entryText(entry))) return true;
    context.out(`Acl (pattern=${resourceText(resource)}, entry=${entryText(entry)}) already exists.`);
    return false;
  });
  if (added.length === 0) return;
  context.out(`Adding ACLs for resource \`${resourceText(resource)}\`: \n ${entriesText(session, added)}\n`);
  const bindings: readonly AclBinding[] = added.map((entry) => ({ ...resource, ...entry }));
  for (const refused of yield* service.create(bindings)) {
    context.reportProblem?.({ thrown: refused });
    context.out(`Error while adding ACLs: ${refused.message}`);
    context.out(`${stackTraceText(refused)}\n`);
  }
}

/** Removes these entries from a resource. If `entries` is empty, it removes all ACLs that match the resource. */
function* remove(session: Session, { entries, ...resource }: ResourceAcls): Waiting<void> {
  const filter = resourceText(resource);
  const question =
    entries.length === 0
      ? `Are you sure you want to delete all ACLs for resource filter \`${filter}\`? (y/n)`
      : `Are you sure you want to remove ACLs: \n ${entriesText(session, entries)}\n from resource filter ` +
        `\`${filter}\`? (y/n)`;
  if (!session.options.force && !(yield* awaited(isConfirmed(session, question)))) return;
  yield* session.service.delete(
    entries.length === 0 ? [aclFilter(resource)] : entries.map((entry) => aclFilter(resource, entry)),
  );
}

/** Asks the user to confirm a removal. Since 4.1 the tool throws an exception if it has no terminal. */
async function isConfirmed(session: Session, question: string): Promise<boolean> {
  const { context, version } = session;
  context.out(question);
  const nullPointer = (call: string, source: string) =>
    new Thrown(nullPointerException(`Cannot invoke "${call}" because the return value of "${source}" is null`));
  if (version.requiresTerminal && !context.isTerminal)
    throw nullPointer('java.io.Console.readLine()', 'java.lang.System.console()');
  const answer = context.isTerminal ? await context.readLine('') : await nextPipedLine(session);
  if (answer === undefined) throw nullPointer('String.equalsIgnoreCase(String)', 'scala.io.StdIn$.readLine()');
  return answer.toLowerCase() === 'y';
}

async function nextPipedLine(session: Session): Promise<string | undefined> {
  session.answers ??= toText((await readInput(session.context)).bytes).match(/.*\r?\n|.+/g) ?? [];
  return session.answers.shift()?.replace(/\r?\n$/, '');
}

function* list(session: Session): Waiting<void> {
  const { context, options, service, orders, version } = session;
  const { resources, principals } = options;
  const filters = resources.length === 0 ? [aclFilter()] : resources.map((resource) => aclFilter(resource));
  const listed = orders.groupByResource((yield* mapWaiting(filters, (filter) => service.describe(filter))).flat());
  const show = (isShown: (entry: AclEntry) => boolean) => {
    for (const { entries, ...resource } of listed) {
      const shown = entries.filter(isShown);
      if (shown.length === 0) continue;
      const lineEnd = version.hasLocalAuthorizer ? ' \n ' : '\n';
      context.out(`Current ACLs for resource \`${resourceText(resource)}\`:${lineEnd}${entriesText(session, shown)}\n`);
    }
  };
  if (principals.length === 0) show(() => true);
  for (const principal of principals) {
    context.out(`ACLs for principal \`${principal}\``);
    show((entry) => entry.principal === principal);
  }
}
