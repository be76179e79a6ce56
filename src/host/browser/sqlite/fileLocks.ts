const lockLevels = { none: 0, shared: 1, reserved: 2, pending: 3, exclusive: 4 } as const;

export class HeldLocks {
  level: number = lockLevels.none;
  /** The locked slots of the write-ahead log's index, one bit for each. */
  sharedSlots = 0;
  exclusiveSlots = 0;

  /** @param all the locks of all connections to the same file, with these */
  constructor(private readonly all: ReadonlySet<HeldLocks>) {}

  /** Returns false if another connection is in the way. */
  raiseTo(level: number): boolean {
    if (level <= this.level) return true;
    const othersLevel = Math.max(lockLevels.none, ...this.others().map((other) => other.level));
    if (othersLevel >= (level === lockLevels.shared ? lockLevels.pending : lockLevels.reserved)) return false;
    if (level === lockLevels.exclusive && othersLevel > lockLevels.none) {
      // A pending lock keeps new readers out.
      this.level = lockLevels.pending;
      return false;
    }
    this.level = level;
    return true;
  }

  get isAnyWriting(): boolean {
    return [...this.all].some(({ level }) => level >= lockLevels.reserved);
  }

  /** Returns false if another connection is in the way. */
  lockSlots(slots: number, isExclusive: boolean): boolean {
    for (const other of this.all) {
      const conflicting = other.exclusiveSlots | (isExclusive ? other.sharedSlots : 0);
      if (other !== this && (conflicting & slots) !== 0) return false;
    }
    if (isExclusive) this.exclusiveSlots |= slots;
    else this.sharedSlots |= slots;
    return true;
  }

  unlockSlots(slots: number): void {
    this.sharedSlots &= ~slots;
    this.exclusiveSlots &= ~slots;
  }

  get hasSlots(): boolean {
    return (this.sharedSlots | this.exclusiveSlots) !== 0;
  }

  private others(): HeldLocks[] {
    return [...this.all].filter((each) => each !== this);
  }
}
