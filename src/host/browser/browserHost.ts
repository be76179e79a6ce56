/** The user's folder. */
export const homeFolder = '/home/learner';

/** The folder with package.json and the fixtures. The worker fills it at each start, so it is never saved. */
export const packageFolder = '/package';
