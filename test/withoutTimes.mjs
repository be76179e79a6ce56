/** Outside kafka-lab's own shell, the README's story has the live clock. The README says that its times differ. */
export const withoutTimes = (text) =>
  text.replaceAll(/\d{4}-\d\d-\d\d [\d:,]{12} \S+|(?<=it ran )[^,]+(?=, cluster time)/g, 'TIME');
