package com.example.hosting;

import jakarta.servlet.DispatcherType;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.HttpStatus;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.http.SessionCreationPolicy;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetails;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.core.userdetails.UsernameNotFoundException;
import org.springframework.security.crypto.bcrypt.BCryptPasswordEncoder;
import org.springframework.security.crypto.password.PasswordEncoder;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.authentication.HttpStatusEntryPoint;
import org.springframework.util.Assert;

/** HTTP Basic authentication for every route: staff sign customers up, and customers manage their own account. */
@Configuration(proxyBeanMethods = false)
class Security {
    static final String STAFF = "staff";

    @Bean
    SecurityFilterChain routes(HttpSecurity http) {
        http.authorizeHttpRequests(routes -> {
            routes.dispatcherTypeMatchers(DispatcherType.ERROR).permitAll();
            routes.requestMatchers("/customers").hasRole("STAFF");
            routes.requestMatchers("/me/**").hasRole("CUSTOMER");
            routes.anyRequest().denyAll();
        });
        // Without a session or a challenge, a browser stores no credential that a cross-site request could use.
        http.sessionManagement(sessions -> sessions.sessionCreationPolicy(SessionCreationPolicy.STATELESS));
        http.httpBasic(basic -> basic.authenticationEntryPoint(new HttpStatusEntryPoint(HttpStatus.UNAUTHORIZED)));
        http.csrf(csrf -> csrf.disable());
        return http.build();
    }

    @Bean
    PasswordEncoder passwords() {
        return new BCryptPasswordEncoder();
    }

    @Bean
    UserDetailsService logins(
            Customers customers, PasswordEncoder passwords, @Value("${staff.password:}") String staffPassword) {
        Assert.isTrue(staffPassword.length() >= 16, "Set STAFF_PASSWORD to at least 16 characters");
        String staffHash = passwords.encode(staffPassword);
        return name -> name.equals(STAFF)
                ? user(name, staffHash, "STAFF")
                : customers
                        .passwordHash(name)
                        .map(hash -> user(name, hash, "CUSTOMER"))
                        .orElseThrow(() -> new UsernameNotFoundException("unknown customer"));
    }

    private static UserDetails user(String name, String passwordHash, String role) {
        return User.withUsername(name).password(passwordHash).roles(role).build();
    }
}
