package io.tocsin.drill;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Breaks and repairs a RabbitMQ node. */
class RabbitmqDrill extends Drill {
    private static final String SERVER = "/usr/lib/rabbitmq/bin/rabbitmq-server";
    private static final String MEMORY = "rabbitmq_alarms_memory_used_watermark ";
    private static final String DISK = "rabbitmq_alarms_free_disk_space_watermark ";

    @Test
    void node() throws IOException {
        Recorder pages = record("rabbitmq-server");
        configure();
        lab.start("epmd");
        await().untilAsserted(() -> lab.run("epmd -names"));
        Process server = lab.start(SERVER);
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

    private void configure() throws IOException {
        lab.write("plugins", "[rabbitmq_prometheus].");
        lab.write("rabbitmq.conf", """
                cluster_name = shop
                listeners.tcp = none
                prometheus.tcp.ip = 127.0.0.1
                prometheus.tcp.port = %d
                distribution.listener.interface = 127.0.0.1
                """.formatted(metrics));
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
