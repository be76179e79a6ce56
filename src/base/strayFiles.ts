/** Whether Finder or Explorer has left this file. macOS writes ._NAME beside NAME in archives and on shared disks. */
export function isStrayFile(path: string): boolean {
  return /(?:^|[\\/])(?:\.DS_Store|\._[^\\/]*|Thumbs\.db|desktop\.ini)$/i.test(path);
}
