import { readOwnCall } from '../src/cli/readOwnCall';
import { useOwnReader } from '../src/features/common/command/arguments/readCall';

// A test that reads calls of kafka-lab without a command's context imports this file.
useOwnReader(readOwnCall);
