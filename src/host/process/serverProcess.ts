/** The hidden command of kafka-lab whose process stands in for a server that starts or stops. */
export const serverProcessCommand = 'server-process';
