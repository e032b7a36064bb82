package io.tocsin.drill;

import static org.awaitility.Awaitility.await;

import io.tocsin.FreePorts;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Breaks and repairs a RabbitMQ node. */
class RabbitmqDrill extends Drill {
    private static final String SERVER = "/usr/lib/rabbitmq/bin/rabbitmq-server";
    private static final String MEMORY = "rabbitmq_alarms_memory_used_watermark ";
    private static final String READY = "rabbitmq_queue_messages_ready ";
    private static final String DISK = "rabbitmq_alarms_free_disk_space_watermark ";

    @Test
    void node() throws IOException {
        Recorder pages = record("rabbitmq-server");
        Process server = start("listeners.tcp = none");
        pages.step("it is healthy", MEMORY + 0, "rabbitmq_erlang_processes_used .*");

        control("set_vm_memory_high_watermark absolute 20MB");
        pages.step("memory is above the watermark", MEMORY + 1)
                .raises("rabbitmq_memory_alarm critical", "blocks publishers");
        control("set_vm_memory_high_watermark 0.4");
        pages.step("the watermark is raised", MEMORY + 0);
        control("set_disk_free_limit 1000000GB");
        pages.step("free disk space is below the limit", DISK + 1)
                .raises("rabbitmq_disk_alarm critical", "blocks publishers");
        control("set_disk_free_limit 1MB");
        pages.step("the limit is lowered", DISK + 0);

        control(
                "eval 'persistent_term:put(leak, [spawn(timer, sleep, [infinity]) || _ <- lists:seq(erlang:system_info(process_count), 1985)]).'");
        pages.step("processes leak", "rabbitmq_erlang_processes_used 19[5-9]\\d")
                .raises("rabbitmq_processes critical", "Erlang processes");
        control("eval '[exit(P, kill) || P <- persistent_term:get(leak)], ok.'");
        pages.step("they end", "rabbitmq_erlang_processes_used \\d{3}");

        Lab.kill(server);
        pages.refused("RabbitMQ is killed").raises("rabbitmq_down critical", "RabbitMQ");
        lab.start(SERVER);
        pages.step("it is started", MEMORY + 0).save("rabbitmq/node");
    }

    @Test
    void queues() throws IOException {
        Recorder pages = record("rabbitmq-server", "python3-pika")
                .only("rabbitmq_(queue_(messages_ready(_bytes)?|consumers) |global_messages_redelivered_total)");
        int clients = FreePorts.free();
        lab.set("CLIENTS", clients);
        start("listeners.tcp.1 = 127.0.0.1:" + clients);
        await().untilAsserted(() -> client("c.queue_declare('dead'); c.queue_declare('orders')"));
        client("c.queue_declare('log', durable=True, arguments={'x-queue-type': 'stream'}); send('dead', 500)");
        pages.step("dead letters have no consumer", READY + 500, "rabbitmq_queue_messages_ready_bytes 5000")
                .lasts("8m");
        client("send('log', 500)");
        pages.step("a stream grows", READY + 1000).lasts("8m");
        client("send('orders', 1000)");
        pages.step("orders pile up without a consumer", READY + 2000, "rabbitmq_queue_messages_ready_bytes 15000")
                .lasts("8m")
                .raises("rabbitmq_backlog warning", "no consumer");
        client("c.queue_purge('orders'); send('orders', 1)");
        pages.step("they are taken", READY + 1001, "rabbitmq_queue_messages_ready_bytes 5010")
                .lasts("6m");
        client("[c.basic_reject(m.delivery_tag) for _, (m, _, _) in zip(range(300), c.consume('orders'))]");
        pages.step("a consumer keeps rejecting one message", "rabbitmq_global_messages_redelivered_total.* [23]\\d\\d")
                .lasts("14m")
                .header("growing", ".*redelivered_total.*")
                .raises("rabbitmq_redeliveries warning", "again");
        pages.step("it stops").lasts("5m").save("rabbitmq/queues");
    }

    /** Runs Python with the channel {@code c}, and with {@code send(queue, count)} for messages of ten bytes. */
    private void client(String statements) throws IOException {
        lab.write("client.py", """
                import os, pika
                connection = pika.BlockingConnection(pika.ConnectionParameters('127.0.0.1', int(os.environ['CLIENTS'])))
                c = connection.channel()
                def send(queue, count):
                    for _ in range(count):
                        c.basic_publish('', queue, b'0123456789')
                %s
                connection.close()
                """.formatted(statements));
        lab.run("python3 client.py");
    }

    private Process start(String listeners) throws IOException {
        configure(listeners);
        lab.start("epmd");
        await().untilAsserted(() -> lab.run("epmd -names"));
        return lab.start(SERVER);
    }

    private void configure(String listeners) throws IOException {
        lab.write("plugins", "[rabbitmq_prometheus].");
        lab.write("rabbitmq.conf", """
                cluster_name = shop
                %s
                prometheus.tcp.ip = 127.0.0.1
                prometheus.tcp.port = %d
                distribution.listener.interface = 127.0.0.1
                """.formatted(listeners, metrics));
        String home = lab.run("pwd");
        lab.set("ERL_EPMD_ADDRESS", "127.0.0.1")
                .set("ERL_EPMD_PORT", other)
                .set("ERL_FLAGS", "+S 1 +sbwt none -kernel inet_dist_use_interface {127,0,0,1}")
                .set("RABBITMQ_DIST_PORT", port)
                .set("RABBITMQ_NODENAME", "rabbit@localhost")
                .set("RABBITMQ_CONFIG_FILE", home + "/rabbitmq.conf")
                .set("RABBITMQ_ENABLED_PLUGINS_FILE", home + "/plugins")
                .set("RABBITMQ_MNESIA_BASE", home + "/data")
                .set("RABBITMQ_LOG_BASE", home)
                .set("RABBITMQ_MAX_NUMBER_OF_PROCESSES", 2048);
    }

    private void control(String command) {
        lab.run("/usr/lib/rabbitmq/bin/rabbitmqctl " + command);
    }
}
