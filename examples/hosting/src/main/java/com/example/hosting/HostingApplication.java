package com.example.hosting;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.scheduling.annotation.EnableScheduling;

/** Starts the application. The starter adds the pool, whose settings are in {@code application.yaml}. */
@SpringBootApplication
@EnableScheduling
public class HostingApplication {
    public static void main(String[] args) {
        SpringApplication.run(HostingApplication.class, args);
    }
}
