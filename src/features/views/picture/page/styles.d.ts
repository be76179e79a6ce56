/** The build bundles style sheets separately from the script. */
declare module '*.css';
