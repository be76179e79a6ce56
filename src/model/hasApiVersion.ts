import { apiVersions } from '../profiles/apiVersions';
import type { ClusterView } from './turn';

/** Whether the brokers support this version of a request, and so the rules that came with it. */
export function hasApiVersion({ profile }: ClusterView, request: string, version: number): boolean {
  return apiVersions(profile.id).some(({ name, range }) => name === request && range && range.max >= version);
}
