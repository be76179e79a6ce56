/** A producer retries for this time, and then gives up: the default of delivery.timeout.ms. */
export const deliveryTimeoutMs = 120_000;
