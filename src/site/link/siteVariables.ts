/** Variables of every new terminal. A page from disk sets none, because its address is useless to other users. */
export const siteVariables: { KAFKA_LAB_SITE?: string } = {};
