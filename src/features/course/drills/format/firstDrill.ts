/** The drill that the course offers first, at level 1. The core path teaches all that it needs. */
export const firstDrill = {
  /** Its number in `drill list`. A seed chooses only the broker, the topic and the release. */
  name: '1',
  /** The causes that it offers, each with the id of the core lab that teaches it. */
  causes: {
    'min-isr-too-high': 'acks',
    'slow-follower': 'falling-behind',
    'topic-one-replica': 'a-broker-stops',
    'unclean-election-left-on': 'the-last-one',
  },
} as const;
