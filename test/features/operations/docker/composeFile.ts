/** Three combined nodes, and a service that is not simulated. */
export function composeFile({ extra = '', hasVolumes = false } = {}): string {
  const node = (id: number) => `
  k${id}:
    image: confluentinc/cp-kafka:7.9.0
    container_name: kafka-${id}
    hostname: k${id}
    ports: ["${id}9092:${id}9092"]
    volumes: [${hasVolumes ? `"data${id}:/var/lib/kafka/data"` : ''}]
    environment:
      CLUSTER_ID: MkU3OEVBNTcwNTJENDM2Qg
      KAFKA_NODE_ID: ${id}
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@k1:9093,2@k2:9093,3@k3:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_INTER_BROKER_LISTENER_NAME: NET
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: NET:PLAINTEXT,HOST:PLAINTEXT,CONTROLLER:PLAINTEXT
      KAFKA_LISTENERS: NET://:9092,HOST://:${id}9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: NET://k${id}:9092,HOST://localhost:${id}9092
      ${id === 3 ? extra : ''}`;
  const volumes = 'volumes: { data1: {}, data2: {}, data3: {} }';
  return `name: shop\nservices:${[1, 2, 3].map(node).join('')}\n  db:\n    image: postgres:16\n${volumes}\n`;
}
